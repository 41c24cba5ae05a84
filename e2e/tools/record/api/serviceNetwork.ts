import { execFileSync } from 'node:child_process';
import { createServer } from 'node:net';
import {
  CASE_SERVICE_RANGE,
  CASE_SILENT_PORT,
} from '../../../../src/tooling/testing/golden/apiCase.ts';

/**
 * Puts the addresses of Services on loopback. They refuse connections, as kube-proxy does for a
 * Service without endpoints, except on one port, which accepts them and never answers.
 */
export function startServiceNetwork(): void {
  execFileSync('ip', ['route', 'add', 'local', CASE_SERVICE_RANGE, 'dev', 'lo']);
  createServer((socket) => socket.on('error', () => undefined)).listen(CASE_SILENT_PORT);
}
