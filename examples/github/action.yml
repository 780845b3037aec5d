# A composite action: one shard of an Ordeal campaign, with its blob as an artifact.
name: Ordeal campaign
description: Runs one shard of an Ordeal campaign and keeps its blob for the merge.
inputs:
  file:
    description: the campaign file
    default: ordeal.campaign.yaml
  shard:
    description: the shard to run, such as 2/8
    default: 1/1
  jobs:
    description: the number of simulations to run in parallel
    default: "2"
runs:
  using: composite
  steps:
    - name: Campaign
      shell: bash
      env:
        ORDEAL_FILE: ${{ inputs.file }}
        ORDEAL_SHARD: ${{ inputs.shard }}
        ORDEAL_JOBS: ${{ inputs.jobs }}
      # The merge job checks the verdicts, so that one shard's failure does not hide another's.
      run: >-
        npx --no ordeal campaign "$ORDEAL_FILE" --shard "$ORDEAL_SHARD" --jobs "$ORDEAL_JOBS" --exit-zero
        --reporter terminal,github,blob=ordeal-blob/blob.json
    - name: Name of the artifact
      id: name
      if: always()
      shell: bash
      env:
        ORDEAL_SHARD: ${{ inputs.shard }}
      run: echo "name=ordeal-blob-${ORDEAL_SHARD//\//-of-}" >> "$GITHUB_OUTPUT"
    - name: Blob
      if: always()
      uses: actions/upload-artifact@v6
      with:
        name: ${{ steps.name.outputs.name }}
        path: |
          ordeal-blob/
          runs/
        if-no-files-found: error
