import { describe, expect, it } from 'vitest';
import type { Project } from '../../../tooling/testing/BuildLab.ts';
import { BuildLab } from '../../../tooling/testing/BuildLab.ts';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';

const NODE = {
  'package.json': '{"scripts": {"start": "node index.js", "build": "vite build"}}',
  'index.js': 'app.listen(4001); // first',
};
const GO = {
  'go.mod': 'module example.com/server',
  'main.go': 'package main // first\nfunc main() { http.ListenAndServe(":4001", nil) }',
};
const SPRING = {
  'pom.xml': '<artifactId>spring-boot-starter-web</artifactId>',
  mvnw: '#!/bin/sh\nexit 9',
  gradlew: '#!/usr/bin/env sh\nexit 9',
  'src/main/resources/application.yml': 'server:\n  port: ${PORT:4001}',
  'src/main/java/App.java': 'class App {} // first',
};
const PYTHON = { 'requirements.txt': 'gunicorn', 'app.py': '# first' };

const PROJECTS: readonly (readonly [string, number, Project, string])[] = [
  [
    'Node with mounts',
    4001,
    NODE,
    `ARG V=22
    FROM node:\${V}-alpine
    RUN apk add --no-cache --virtual .tools tini make
    USER node
    RUN mkdir /home/node/app
    WORKDIR /home/node/app
    RUN --mount=type=bind,source=package.json,target=package.json --mount=type=cache,target=/root/.npm ["npm", "install"]
    RUN test ! -e package.json && ls node_modules
    COPY --chown=node:node . .
    ENTRYPOINT ["/sbin/tini", "--"]
    CMD ["npm", "start"]`,
  ],
  [
    'TypeScript on distroless',
    4001,
    { 'package.json': '{"scripts": {"build": "tsc"}}', 'src/main.ts': NODE['index.js'] },
    `FROM node:22 AS build
    WORKDIR /app
    COPY . .
    RUN corepack enable && pnpm install && pnpm build
    FROM gcr.io/distroless/nodejs22-debian12
    COPY --from=build /app/dist /dist
    CMD ["dist/main.js"]`,
  ],
  [
    'a front end',
    80,
    NODE,
    `FROM node:22 AS build
    WORKDIR /app
    COPY . .
    RUN yarn && yarn build
    FROM nginx:alpine
    RUN rm -rf /usr/share/nginx/html/* && chown -R nginx /var/cache/nginx
    COPY --from=build /app/dist/ /usr/share/nginx/html`,
  ],
  [
    'Python in a virtual environment',
    4001,
    { ...PYTHON, 'start.sh': '#!/bin/sh\npython app.py migrate\nexec gunicorn -b :$PORT app:app' },
    `FROM python:3.13-slim AS build
    COPY requirements.txt .
    RUN python -m venv /venv && . /venv/bin/activate && /venv/bin/pip install -r requirements.txt
    FROM python:3.13-slim
    RUN groupadd -r web && useradd -r -g web -G mail web
    COPY --from=build /venv /venv
    RUN chown -R web:web /venv/lib
    ENV PATH=/venv/bin:$PATH PORT=4001
    COPY . .
    USER web
    CMD ["./start.sh"]`,
  ],
  [
    'Python from packages',
    4001,
    PYTHON,
    `FROM ubuntu:24.04
    RUN apt-get -qq update && apt-get install -y python3-pip curl && ln -s /usr/bin/python3 /usr/bin/python
    RUN curl -fsSLo t.tgz https://example.com/t.tgz && tar xzf t.tgz && cd t-1 && ./configure && make install
    COPY . .
    RUN pip3 install -r requirements.txt
    CMD python3 -m uvicorn app:app --host 0.0.0.0 --port 4001`,
  ],
  [
    'Go on scratch',
    4001,
    GO,
    `FROM --platform=$BUILDPLATFORM golang:1.24 AS build
    ARG TARGETARCH
    WORKDIR /src
    RUN --mount=target=. go build -ldflags "-s -w" -o /out/$TARGETARCH/server .
    FROM alpine AS unused
    RUN false
    FROM scratch
    COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
    COPY --from=0 /out/amd64/server /
    ENTRYPOINT ["/server"]`,
  ],
  [
    'Go on distroless',
    4001,
    GO,
    `FROM golang:1.24 AS build
    WORKDIR /src
    COPY . .
    RUN go mod download && go install ./...
    FROM gcr.io/distroless/static-debian11
    COPY --from=build --chown=nonroot /go/bin/server /hello
    USER nonroot:nonroot
    CMD ["/hello"]`,
  ],
  [
    'Maven with layers',
    4001,
    SPRING,
    `FROM eclipse-temurin:21 AS build
    WORKDIR /src
    COPY . .
    RUN ./mvnw package && mv target/*.jar app.jar && mkdir out && (cd out; jar -xf ../app.jar)
    FROM eclipse-temurin:21-jre
    COPY --from=build /src/out/BOOT-INF/classes /app
    ENTRYPOINT ["java", "-cp", "app", "App"]`,
  ],
  [
    'Maven twice',
    4001,
    SPRING,
    `FROM maven
    WORKDIR /src
    COPY pom.xml .
    RUN mvn package && ls target/*.jar
    COPY . .
    RUN mvn package
    FROM eclipse-temurin:21
    COPY --from=0 /src/target/*.jar app.jar
    CMD java -jar app.jar`,
  ],
  [
    'Gradle',
    4001,
    SPRING,
    `FROM gradle:8-jdk21 AS build
    WORKDIR /src
    COPY --chown=gradle:gradle . .
    RUN ./gradlew bootJar
    FROM gcr.io/distroless/java21-debian12
    COPY --from=build /src/build/libs/*.jar app.jar
    CMD ["app.jar"]`,
  ],
  [
    'a wrapper as the command',
    4001,
    SPRING,
    'FROM eclipse-temurin:21\nWORKDIR /a\nCOPY . .\nRUN ./mvnw dependency:resolve\nCMD ["./mvnw", "spring-boot:run"]',
  ],
  [
    '.NET',
    8080,
    { 'Web.csproj': '<Project Sdk="Microsoft.NET.Sdk.Web">', 'Program.cs': 'app.Run(); // first' },
    `FROM mcr.microsoft.com/dotnet/sdk:9.0 AS build
    WORKDIR /src
    COPY . .
    RUN dotnet restore && dotnet publish Web.csproj -o /out
    FROM mcr.microsoft.com/dotnet/aspnet:9.0
    USER app
    WORKDIR /app
    COPY --from=build /out .
    ENTRYPOINT ["./Web"]`,
  ],
  [
    'Ruby',
    4567,
    { Gemfile: '', 'app.rb': "require 'sinatra' # first\nset :bind, '0.0.0.0'" },
    'FROM ruby:3.3\nCOPY . .\nRUN bundle install\nCMD ["bundle", "exec", "ruby", "app.rb"]',
  ],
  [
    'PHP',
    80,
    { 'composer.json': '{}', 'index.php': '<?php echo "first";' },
    `FROM php:8.3-apache
    COPY --from=composer:2 /usr/bin/composer /usr/bin/composer
    COPY . .
    RUN docker-php-ext-install pdo && a2enmod rewrite && composer install
    RUN mv $PHP_INI_DIR/php.ini-production $PHP_INI_DIR/php.ini && echo a=1 > /usr/local/etc/php/conf.d/a.ini`,
  ],
  [
    'PHP with edited settings',
    4001,
    { 'web/index.php': '<?php echo "first";' },
    `FROM php:8.3-apache
    ENV HTTP=4001 ROOT=/site/web
    COPY . /site
    RUN sed -ri -e 's!/var/www/html!\${ROOT}!' /etc/apache2/conf-available/*.conf /etc/apache2/sites-available/*.conf
    RUN echo 'Listen \${HTTP}' > /etc/apache2/ports.conf && a2enmod headers`,
  ],
  [
    'Rust',
    4001,
    { 'Cargo.toml': 'name = "web"', 'src/main.rs': 'TcpListener::bind("0.0.0.0:4001") // first' },
    `FROM rust:1 AS build
    WORKDIR /src
    COPY . .
    RUN --mount=type=cache,target=/src/target/ <<END\nset -e\ncargo build --release\ncp target/release/web /bin/web\nEND
    FROM debian:12-slim
    COPY --from=build /bin/web /usr/local/bin/
    CMD ["web"]`,
  ],
];

describe('[KU160] docker build', () => {
  it.each(PROJECTS)(
    'builds %s, whose digest follows its source',
    async (_, port, files, Dockerfile) => {
      const lab = new BuildLab();
      const digestOf = async (word: string): Promise<string> => {
        const edited = Object.entries(files).map(([path, text]) => [
          path,
          text.replace('first', word),
        ]);
        const output = await lab.build({ ...Object.fromEntries(edited), Dockerfile });
        expect(output).toMatch(/Assumed to succeed[^]*Successfully tagged/);
        return /Successfully built (\w+)/.exec(output)![1]!;
      };
      const digest = await digestOf('first');
      const served = await lab.serve(port);
      expect(served).toContain(`Digest: sha256:${digest}`);
      expect(served).toMatch(/^Stand-in for app:1 [^]*was not run/);
      expect(served).not.toMatch(/Port \d+ is assumed/);
      expect(await digestOf('first')).toBe(digest);
      expect(await digestOf('other')).not.toBe(digest);
    },
  );

  it.each([
    ['FROM alpine\nCOPY target/*.jar /', 'lstat /target: no such file'],
    [
      'FROM alpine AS builder\nFROM alpine\nCOPY --from=bulder /a /',
      'line 3: bulder: failed to resolve source metadata',
    ],
    ['FROM alpine AS a\nCOPY --from=a /etc /b', 'circular dependency'],
    ['FROM alpine\nEXPOSE PORT', 'invalid containerPort: PORT'],
    ['FROM golang\nWORKDIR /a\nCOPY go.mod .\nRUN go build -o /b .', 'no Go files in /a'],
    ['FROM node\nCOPY package.json .\nRUN npm start', "Cannot find module '/index.js'"],
    ['FROM python\nRUN pip install flask\nRUN ["flask run"]', 'not found'],
    ["FROM python\nRUN pip install flask\nRUN ['flask', 'run']", '[flask,: not found'],
    ['FROM $NONE', 'base name ($NONE) should not be blank'],
    ['FROM alpine\nRUN <<END\ntrue', 'line 2: unterminated heredoc'],
    ['FROM alpine\nRUN --mount=source=none,target=/a true', '"/none": not found'],
    ['FROM alpine\nRUN npm install', 'npm: not found'],
    ['FROM alpine\nRUN apt-get update', 'apt-get: not found'],
    ['FROM scratch\nRUN true', '/bin/sh: no such file'],
    ['FROM node\nCOPY . .\nRUN npm install && nmp test', 'nmp: not found'],
    ['FROM node\nCOPY . .\nRUN npm ci', 'existing package-lock.json'],
    ['FROM node\nCOPY . .\nRUN npm run biuld', 'Missing script: "biuld"'],
    ['FROM node\nCOPY . .\nRUN npm install && chmod +x none.sh', 'No such file'],
    [
      'FROM node\nCOPY . .\nRUN npm run build\nFROM nginx\nCOPY --from=0 /build /a',
      '"/build": not found',
    ],
    [
      'FROM golang\nCOPY . .\nRUN go build -o /a\nFROM scratch\nCOPY --from=0 /b /',
      '"/b": not found',
    ],
    ['FROM python\nRUN pip install -r requirements.txt', 'Could not open requirements file'],
    ['FROM eclipse-temurin\nRUN ./mvnw package', './mvnw: not found'],
    ['FROM debian\nUSER nobody\nRUN apt-get install -y gcc', 'Permission denied'],
  ])('refuses %j', async (Dockerfile, message) => {
    const output = await new BuildLab().build({ ...NODE, ...GO, Dockerfile });
    expect(output).toContain(message);
    expect(output).toMatch(/\[exit \d+\]$/);
  });

  it('marks an assumed step and its files, even if its output is discarded', async () => {
    const Dockerfile = 'FROM golang\nWORKDIR /src\nCOPY . .\nRUN go build > /dev/null 2>&1';
    expect(await new BuildLab().build({ ...GO, Dockerfile })).toContain(
      ' ---> Assumed to succeed (not run): go build\n ---> Assumed files: /src/server\n',
    );
  });

  it('keeps secrets and excluded files out of the image, and adds labels', async () => {
    const lab = new BuildLab();
    const Dockerfile =
      'FROM alpine\nCOPY --exclude=key . /a/\nRUN --mount=type=secret,id=k wc -c < /run/secrets/k > /n';
    await lab.build({ Dockerfile, key: 'abc' }, '-t app:1 --secret id=k,src=key --label a=b');
    expect(await lab.run("docker run app:1 sh -c 'cat /n; ls /a; ls /run/secrets'")).toBe(
      '4\nDockerfile\n',
    );
    expect(await lab.run('docker inspect -f {{.Config.Labels.a}} app:1')).toBe('b\n');
  });

  it.each([
    ['FROM nginx', '/usr/share/nginx/html', ''],
    [
      'FROM ubuntu\nRUN apt-get install -y nginx',
      '/var/www/html',
      'CMD ["nginx", "-g", "daemon off;"]',
    ],
    ['FROM python', '', 'CMD python -m http.server 80'],
  ])('keeps the output of the simulated server in %j', async (start, root, end) => {
    const lab = new BuildLab();
    await lab.build({
      Dockerfile: `${start}\nARG V=2\nCOPY <<END ${root}/index.html\n# "v$V"\nEND\n${end}`,
    });
    expect(await lab.serve(80)).toMatch(/^# "v2"\n/);
  });
});

it('mentions no Pod in the pages of a Docker container', async () => {
  const lab = new TerminalLab(1, 1);
  expect(await lab.run('image --help')).toContain('returns a status and a text');
  await lab.run('image set team/shop:1 listen=80 /down=503 /env=settings');
  await lab.run('docker run -d -p 8080:80 team/shop:1; sleep 5');
  for (const path of ['', 'down', 'env'])
    expect(await lab.run(`curl -s localhost:8080/${path}`)).toContain('team/shop:1 in container');
});
