FROM node:22-alpine
WORKDIR /shop
COPY package.json .
RUN npm install --omit=dev
COPY *.js .
USER node
