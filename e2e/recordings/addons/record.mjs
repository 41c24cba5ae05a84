// Runs the real kube-proxy with each fault of proxyFaults.txt; see README.md.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const here = (name) => join(import.meta.dirname, name);
const path = join(mkdtempSync(join(tmpdir(), 'proxy-')), 'config.conf');
const HEAD = ['apiVersion: kubeproxy.config.k8s.io/v1alpha1', 'kind: KubeProxyConfiguration'];

function record(fault) {
  const isKey = fault.includes(': ');
  const head = HEAD.filter((line) => line.split(':')[0] !== fault.split(':')[0]);
  const config = isKey ? [...head, fault, ''].join('\n') : undefined;
  if (isKey) writeFileSync(path, config);
  const options = { argv0: 'kube-proxy', encoding: 'utf8', timeout: 20_000 };
  const run = spawnSync(process.argv[2], [isKey ? `--config=${path}` : fault], options);
  const lines = run.stderr
    .split('\n')
    .filter((line) => /^(?:[IWEF]\d{4} |Error)/.test(line))
    .map((line) => line.replace(/^([IWEF])\d{4} \S+ +\d+ /, '$1 '));
  return [fault, { config, exitCode: run.status, lines }];
}

const faults = readFileSync(here('proxyFaults.txt'), 'utf8').trim().split('\n');
const answers = Object.fromEntries(faults.map(record));
writeFileSync(here('proxyAnswers.json'), `${JSON.stringify(answers, undefined, 1)}\n`);
