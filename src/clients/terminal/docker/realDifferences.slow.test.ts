import { describe, expect, it } from 'vitest';
import { BuildLab } from '../../../tooling/testing/BuildLab.ts';
import { imageNotes } from '../../../worker/answers/machine/imageAnswers.ts';
import { retiredImageNote } from '../retiredImageNote.ts';
import { expandWords, parseDockerfile } from './Dockerfile.ts';
import { packageNotes } from './packageNotes.ts';

const lab = new BuildLab();

describe('[KC26] a step that would fail for real', () => {
  it.each([
    ['', 'apt-get install -y curl', 'Unable to locate'],
    ['apt update && rm -rf /var/lib/apt/lists/*', 'apt install -y curl', 'Unable to locate'],
    ['', 'apt-get update && A=b apt-get install curl', 'Add -y'],
    ['', 'dnf install httpd', 'Add -y'],
    ['apt-get update', 'apt-get -qy install curl', undefined],
    ['["apt-get", "update"]', 'yes | apt-get install curl', undefined],
    ['', 'curl https://example.com/setup | bash - && apt-get install --yes nodejs', undefined],
    ['', 'apt-get update; apt-get install -qq curl; rm -r /var/lib/apt/lists', undefined],
  ])('after %j, notes for %j: %s', (earlier, script, expected) => {
    const image = {
      from: 'docker.io/library/debian:13',
      history: [{ by: `RUN ${earlier}`, bytes: 0 }],
    };
    const notes = packageNotes(['/bin/sh', '-c', script], image, []);
    expect(notes.match(/Unable to locate|Add -y/g)?.join()).toBe(expected);
  });

  it.each([
    ['FROM openjdk:17-jdk-slim', 'removed from Docker Hub'],
    ['FROM debian\nRUN apt-get install -y curl', 'Unable to locate'],
    ['FROM node\nWORKDIR /a\nCOPY --chown=node . .\nUSER node\nRUN npm install', 'write to /a.'],
    ['FROM node\nUSER node\nWORKDIR /a\nCOPY . .\nRUN npm install', undefined],
    ['FROM node\nCOPY --chown=node package.json /a/\nWORKDIR /a\nUSER node\nRUN npm i', undefined],
  ])('builds %j, and notes: %s', async (Dockerfile, expected) => {
    const output = await lab.build({ Dockerfile, 'package.json': '{}' });
    expect(output).toContain('Successfully tagged');
    expect(output.match(/^note: .*/gm) ?? []).toEqual(
      expected ? [expect.stringContaining(expected)] : [],
    );
  });

  it('names retired images, and no others', () => {
    expect(imageNotes(lab.driver.run.cluster, ['nginx:1.7.9', 'openjdk:8', 'nginx'])).toMatchObject(
      [{ kind: 'oldFormat' }, { kind: 'removed' }],
    );
    const current =
      'nginx:1.19.1 openjdk:17.0.2-slim openjdk:8u342 openjdk:26-ea bitnami/nginx:latest';
    expect(current.split(' ').filter(retiredImageNote)).toEqual([]);
  });

  it('says which nodes minikube would build for', async () => {
    const build = 'echo FROM alpine | minikube image build -t a:1';
    expect(await lab.run(`${build} -`)).toContain('unless you add --all');
    expect(await lab.run(`${build} --all -`)).not.toContain('note:');
  });
});

describe('[KC26] as in BuildKit', () => {
  it('tells an empty variable from an unset one', () => {
    expect(
      expandWords('${A-x},${A:-x},${B-x},${A+x},${A:+x},${B+x},${A?}', { A: '' }, '\\'),
    ).toEqual([',x,x,x,,,']);
    expect(() => expandWords('${A:?}', { A: '' }, '\\')).toThrow('not allowed to be empty');
  });

  it('reads directives only at the top', () => {
    expect(parseDockerfile('# hello\n# escape=`\nFROM a')[0]!.escape).toBe('\\');
    expect(() => parseDockerfile('# syntax=a\n# escape=x\nFROM a')).toThrow(
      'line 2: invalid escape',
    );
  });

  it("obeys the escape directive, the Dockerfile's own ignore file, and the pivot of --parents", async () => {
    await lab.build({
      Dockerfile: '# escape=`\nFROM alpine\nENV A=`$b `\n B=c:\\\nCOPY --parents x/./y/* /to/',
      'Dockerfile.dockerignore': '**/one',
      '.dockerignore': '**/two',
      'x/y/one': '',
      'x/y/two': '',
    });
    expect(await lab.run("docker run --rm app:1 sh -c 'printenv A B; find /to -type f'")).toBe(
      '$b\nc:\\\n/to/y/two\n',
    );
  });
});

describe('[KU160] a build tool in the terminal', () => {
  const project = {
    'pom.xml':
      '<parent><version>3</version></parent><artifactId>shop</artifactId><version>1</version>',
    'build.gradle': '',
    mvnw: '#!/bin/sh\nexit 9',
    gradlew: '#!/usr/bin/env sh\nexit 9',
    'src/main/resources/application.properties': 'server.port=4001',
  };
  const java = (source: string): string =>
    `FROM eclipse-temurin:21\nCOPY ${source} a.jar\nCMD java -jar a.jar`;

  it.each([
    [
      './mvnw clean package && ls target/shop-1.jar',
      4001,
      { ...project, Dockerfile: java('target/*.jar') },
    ],
    ['./gradlew build -x test', 4001, { ...project, Dockerfile: java('build/libs/other.jar') }],
    [
      'go build -o server .',
      4001,
      {
        'main.go': 'package main\nfunc main() { http.ListenAndServe(":4001", nil) }',
        Dockerfile: 'FROM scratch\nCOPY server /\nCMD ["/server"]',
      },
    ],
    [
      'npm install && npm run build',
      80,
      {
        'package.json': '{"scripts": {"build": "webpack"}}',
        Dockerfile: 'FROM nginx\nCOPY dist /usr/share/nginx/html',
      },
    ],
  ])('assumes %s, whose output follows the source', async (command, port, files) => {
    expect(await lab.build(files)).toMatch(/\[exit 1\]$/);
    const build = () => lab.run(`${command} && docker build -qt app:1 .`);
    const first = await build();
    expect(first).toMatch(/Assumed to succeed[^]*sha256:/);
    const served = await lab.serve(port);
    expect(served).toMatch(/^Stand-in for app:1/);
    expect(served).not.toMatch(/Port \d+ is assumed/);
    expect(await build()).toBe(first);
    await lab.run('echo more > source');
    expect(await build()).not.toBe(first);
  });

  it('still fails for ignored output, a missing project, and running code', async () => {
    await lab.build({ ...project, Dockerfile: java('target/a.jar'), '.dockerignore': 'target' });
    expect(await lab.run('./mvnw package; docker build .')).toContain('"/target/a.jar": not found');
    expect(await lab.run('./mvnw clean spring-boot:run')).toContain('not modelled');
    expect(await lab.run('cd src; mvn package')).toContain('there is no pom.xml');
  });
});
