FROM node:26-alpine
WORKDIR /shop
COPY package.json .
RUN npm install --omit=dev
COPY *.js .
USER node
