# conda-forge has no mongosh. MongoDB 5 has its predecessor, which runs the same administrative scripts.
ARG BASE
FROM $BASE
ENTRYPOINT ["/opt/conda/bin/mongo"]
