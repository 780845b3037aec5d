# A stand-in for the official Node.js image, without npm. The context has this machine's `node`.
ARG BASE
FROM $BASE
USER root
RUN echo 'node:x:1000:1000::/tmp:/bin/sh' >> /etc/passwd && echo 'node:x:1000:' >> /etc/group
COPY node /usr/local/bin/
ENTRYPOINT []
CMD ["node"]
