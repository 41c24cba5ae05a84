import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type {
  ControllerCase,
  ControllerWrite,
} from '../../../../src/tooling/testing/golden/controllerCase.ts';
import { playController } from '../../../../src/tooling/testing/golden/controllerCase.ts';
import { auditEvents, auditFlags } from '../cluster/audit.ts';
import { RealServer } from '../cluster/RealServer.ts';
import { Daemon } from '../common/Daemon.ts';
import { programPath } from '../common/programs.ts';

const ACCOUNT = 'system:serviceaccount:default:greeter';
const METHODS: Readonly<Record<string, string>> = { create: 'POST', update: 'PUT' };

/** The controller rests when it has printed nothing for so long. */
const REST_MS = 10_000;

function writesIn(work: string): readonly ControllerWrite[] {
  return auditEvents(work)
    .filter(({ user }) => user.username === ACCOUNT)
    .map(({ verb, requestURI, requestObject, responseStatus }) => ({
      request: `${METHODS[verb] ?? verb.toUpperCase()} ${requestURI}`,
      ...(verb === 'patch' && { patch: requestObject }),
      code: responseStatus.code,
    }));
}

/** Runs the example controller in bash with its ServiceAccount's token, and returns a case with what it did. */
export async function recordController(
  given: ControllerCase,
  work: string,
): Promise<ControllerCase> {
  const server = await RealServer.start(work, 'default', { flags: auditFlags(work) });
  const [admin, own] = [server.kubeconfig('admin'), server.kubeconfig('greeter')];
  const PATH = `${dirname(programPath('kubectl'))}:${process.env['PATH']}`;
  const env = { PATH, HOME: work, KUBECONFIG: admin };
  const run = async (line: string): Promise<string> =>
    (await promisify(execFile)('bash', ['-ec', line], { env })).stdout;
  process.chdir('src/tooling/testing/greeter');
  await run(`kubectl apply -f crd.yaml -f operator.yaml
kubectl wait -f crd.yaml --for condition=Established
cp ${admin} ${own}
kubectl --kubeconfig ${own} config set-credentials admin --token "$(kubectl create token greeter)"`);

  // It starts after the definition exists, so its garbage collector knows the kind at once.
  const manager = new Daemon(
    programPath('kube-controller-manager'),
    [`--kubeconfig=${admin}`, '--secure-port=0', `--flex-volume-plugin-dir=${work}/plugins`],
    join(work, 'kube-controller-manager.log'),
  );
  await manager.until(async () => (await run('kubectl get pods -o name')) !== '');

  const file = join(work, 'controller.log');
  const controller = new Daemon('bash', ['controller.sh'], file, { ...env, KUBECONFIG: own });
  const settle = async (before?: string): Promise<string> => {
    const log = readFileSync(file, 'utf8');
    return log === before ? log : sleep(REST_MS).then(() => settle(log));
  };
  const recorded = await playController(given, {
    run,
    settle: async () => ({ log: await settle(), writes: writesIn(work) }),
  });
  await controller.stop();
  return recorded;
}
