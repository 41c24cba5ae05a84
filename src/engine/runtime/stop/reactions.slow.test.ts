import { beforeAll, describe, expect, it } from 'vitest';
import type { LabPod } from '../../../tooling/testing/StopLab.ts';
import { StopLab } from '../../../tooling/testing/StopLab.ts';
import { SECOND } from '../../sim/time.ts';

let lab: StopLab;
beforeAll(() => {
  lab = new StopLab();
});

/** Deletes a Pod with 9 s of grace while a request has 5 s to go. */
function stop(given: LabPod): string {
  const annotations = { 'fake/http.main': '200 delay=6s', ...given.annotations };
  const pod = lab.start({ ...given, annotations });
  // The kubelet acts on a deletion only after it has seen the container run.
  lab.wait(2);
  const request = lab.curl(lab.ip(pod));
  lab.wait(1);
  lab.delete(pod, 9);
  const from = lab.cluster.sim.now;
  const { exitCode, finishedAt } = lab.exited(pod);
  const assumed = lab.log(pod).includes('a clean stop is assumed') ? ', assumed' : '';
  const path = '/api/v1/namespaces/default/events';
  const query = { fieldSelector: `involvedObject.name=${pod}` };
  const events = lab.cluster.kubectl.ask({ method: 'GET', path, query }).response.body;
  if (assumed) expect(JSON.stringify(events)).toContain('Its clean stop is only assumed');
  const seconds = Math.round((finishedAt - from) / SECOND);
  return `${exitCode} after ${seconds}s, ${request().finding.outcome}${assumed}`;
}

const KILLED = '137 after 9s, ok';
const DRAINED = '0 after 5s, ok';
const ASSUMED = `${DRAINED}, assumed`;
const cut = (code: number, seconds = 0): string => `${code} after ${seconds}s, closed`;

describe('[KU132] a source that is at hand', () => {
  it.each([
    ["require('express')().listen(80)", KILLED],
    ["// process.on('SIGTERM', () => process.exit())", KILLED],
    ["process.on('SIGINT', () => process.exit())", KILLED],
    ["process.on('SIGTERM', () => console.log('no exit'))", KILLED],
    ["process.on('SIGTERM', () => { s.close(); process.exit(3); })", cut(3)],
    ["process.on('SIGTERM', () => s.close(() => process.exit(0)))", DRAINED],
    ["process.once('SIGTERM', async () => { await app.close(); process.exit(0) })", DRAINED],
    [
      "function end() { s.close() }\n['SIGINT', 'SIGTERM'].forEach((n) => process.on(n, end))",
      DRAINED,
    ],
    [
      "const WAIT = 2;\nprocess.on('SIGTERM', () => setTimeout(() => process.exit(), WAIT * 1000))",
      cut(0, 2),
    ],
    ["process.on('SIGTERM', () => setTimeout(() => s.close(), 7000))", '0 after 7s, ok'],
    [
      "process.on('SIGTERM', () => { s.close(); setTimeout(() => process.exit(1), 2000) })",
      cut(1, 2),
    ],
    ["if (process.env.DRAIN === 'yes') { process.on('SIGTERM', () => s.close()) }", KILLED],
    ["process.on('SIGTERM', () => s.close(() => setTimeout(() => process.exit(), 100)))", DRAINED],
    ["process.on('SIGTERM', () => { if (again) process.exit(1); s.close() })", ASSUMED],
    ["process.on('SIGTERM', () => s.stop(() => process.exit()))", ASSUMED],
    [
      "process.on('SIGTERM', async () => { setTimeout(() => process.exit(1), 8000); await s.stop(); process.exit() })",
      ASSUMED,
    ],
    ["require('./stop')", cut(4)],
    ["require('./missing')", ASSUMED],
    ["require('@godaddy/terminus')", ASSUMED],
    ["process.on('SIGTERM', () => manager.stop())", ASSUMED],
    ["process.on('SIGTERM', ((((", ASSUMED],
  ])('Node.js: %s', (code, expected) => {
    const files = { 'stop.js': "require('./stop'); process.on('SIGTERM', () => process.exit(4))" };
    expect(stop({ image: 'node:22', files, args: ['node', '-e', code] })).toBe(expected);
  });

  it.each([
    [65_536, KILLED],
    [65_537, ASSUMED],
  ])('is read up to a limit: %i characters', (length, expected) => {
    const files = { 'app.js': ';'.repeat(length) };
    expect(stop({ image: 'node:22', files, args: ['app.js'] })).toBe(expected);
  });

  it.each([
    ['import time; time.sleep(999)', KILLED],
    ['signal.signal(signal.SIGTERM, lambda *_: sys.exit(3))', cut(3)],
    ['signal.signal(signal.SIGTERM, signal.SIG_IGN)', KILLED],
    ['def end(*_):\n  print("exit")\nsignal.signal(signal.SIGTERM, end)\nsys.exit(1)', KILLED],
    ['def end(*_):\n  time.sleep(2)\n  sys.exit()\nsignal.signal(signal.SIGTERM, end)', cut(0, 2)],
    ['def end(*_):\n  state.done = True\nsignal.signal(signal.SIGTERM, end)', ASSUMED],
    ['def end(*_):\n  if again: sys.exit(1)\nsignal.signal(signal.SIGTERM, end)', ASSUMED],
    ['from flask import Flask\napp.run()', KILLED],
    ['from flask import Flask\napp.run(debug=True)', cut(0)],
    ['import uvicorn\nuvicorn.run(app)', DRAINED],
    ['from aiohttp import web', ASSUMED],
  ])('Python: %s', (code, expected) => {
    expect(stop({ image: 'python:3.12', command: ['python', '-uc', code] })).toBe(expected);
  });

  it.each([
    ['go s.ListenAndServe()\n<-c\ns.Shutdown(ctx)', DRAINED],
    ['go s.ListenAndServe()\n<-c\ntime.Sleep(7 * time.Second)\ns.Shutdown(ctx)', '0 after 7s, ok'],
    ['go func() { <-c; s.Shutdown(ctx) }()\nlog.Fatal(s.ListenAndServe())', cut(1)],
    ['go func() { log.Fatal(http.ListenAndServe(":6060", nil)) }()\n<-c\ns.Shutdown(ctx)', DRAINED],
    ['<-c\ns.GracefulStop()\nos.Exit(0)', ASSUMED],
    ['<-c\nos.Exit(3)', cut(3)],
  ])('Go: %s', (code, expected) => {
    const files = { 'main.go': `func main() {\nsignal.Notify(c, syscall.SIGTERM)\n${code}\n}` };
    const command = ['sh', '-c', 'go build -o /tmp/app . && exec /tmp/app'];
    expect(stop({ image: 'golang:1.26', files, command })).toBe(expected);
  });
});

it.each([
  ['acme/shop', '', ASSUMED],
  ['node:22', 'node server.js', ASSUMED],
  ['node:22', 'npm start', cut(1)],
  ['node:22-alpine', 'npm start', ASSUMED],
  ['acme/shop', 'gunicorn --graceful-timeout 2 app:app', cut(0, 2)],
  ['acme/shop', 'flask run', KILLED],
  ['acme/shop', '/sbin/tini -- flask run', cut(143)],
  ['acme/shop', 'dumb-init dash -c ./server', cut(143)],
  ['eclipse-temurin:21', 'java -jar app.jar', '143 after 5s, ok, assumed'],
  ['golang:1.26', 'go run .', cut(2)],
  ['nginx:1.19.4', '', cut(0)],
  ['nginx:1.19.10', '', DRAINED],
  ['php:8-apache', '', DRAINED],
])('[KU132] without a source: %s %s', (image, line, expected) => {
  expect(stop({ image, command: line.match(/\S+/g) ?? [] })).toBe(expected);
});

it.each([
  ['acme/shop', 'drain', DRAINED],
  ['acme/shop', 'exit', cut(0)],
  ['acme/shop', 'ignore', KILLED],
  ['httpd:2.4', 'exit', cut(0)],
  ['nginx:1.27', 'ignore', KILLED],
])('[KU132] %s is described with stop=%s', (image, word, expected) => {
  expect(stop({ image, annotations: { 'kubarium/stand-in': `stop=${word}` } })).toBe(expected);
});

it.each([
  ['nginx:1.27', 'QUIT'],
  ['httpd:2.4', 'WINCH'],
  ['postgres:17', 'INT'],
  ['redis:7', 'TERM'],
])('[KU131] any command in %s gets SIG%s', (image, signal) => {
  const command = ['sh', '-c', `trap "exit 7" ${signal}; sleep 99 & wait`];
  expect(stop({ image, command })).toBe('7 after 0s, refused');
});
