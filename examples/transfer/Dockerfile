FROM node:26-alpine
WORKDIR /transfer
COPY package.json .
RUN npm install --omit=dev
COPY coordinator.js .
USER node
