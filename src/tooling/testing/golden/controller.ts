import type { ApiRequest } from '../../../engine/api/Request.ts';
import { DEFINE_GREETING, INSTALL_GREETER } from '../greeterExample.ts';
import { TerminalLab } from '../TerminalLab.ts';
import type { ControllerCase, ControllerWrite } from './controllerCase.ts';
import { playController } from './controllerCase.ts';
import { difference } from './difference.ts';
import type { GoldenKind, GoldenResult } from './GoldenKind.ts';

function writeOf({ method, path, query = {}, body }: ApiRequest, code: number): ControllerWrite {
  const search = Object.entries(query).map(([name, value]) => `${name}=${String(value)}`);
  const request = `${method} ${path}${search.length > 0 ? '?' : ''}${search.sort().join('&')}`;
  const patch = method === 'PATCH' && { patch: JSON.parse(body as string) as unknown };
  return { request, ...patch, code };
}

async function runCase(_: string, json: unknown): Promise<GoldenResult> {
  const lab = new TerminalLab(1, 1);
  await lab.run(`${DEFINE_GREETING}\n${INSTALL_GREETER}\nkubectl cordon -l kubernetes.io/hostname`);
  const writes: ControllerWrite[] = [];
  lab.driver.run.cluster.apiServers[0]!.apiServer.witness = ({ pod, request }, note) => {
    const isOwn = pod?.key.startsWith('default/greeter-');
    if (isOwn && request.method !== 'GET' && note.step === 'answered')
      writes.push(writeOf(request, note.response.code));
  };
  const played = await playController(json as ControllerCase, {
    run: (line) => lab.run(line),
    async settle() {
      const log = await lab.run('sleep 6; kubectl logs deployment/greeter');
      return { log, writes: [...writes] };
    },
  });
  return difference(json, played, '') ?? { equal: true };
}

/** What the example controller did to a real control plane, replayed with the same script in a Pod. */
export const CONTROLLER_GOLDEN: GoldenKind = {
  kind: 'controller',
  areaOf: () => 'controller',
  runCase,
};
