import { describe, expect, it } from 'vitest';
import { bootDriver } from '../../library/bootDriver.ts';
import { createShell } from '../../library/createShell.ts';
import { openCluster } from '../../library/openCluster.ts';
import { checkManifests } from './checkManifests.ts';
import { reportText } from './reportText.ts';
import { withImageFlag } from './withImageFlag.ts';

const PROBE = { tcpSocket: { port: 8080 } };
const limit = (cpu: string) => ({ resources: { limits: { cpu } } });

function pod(name: string, container: object, description = '') {
  const annotations = description ? { 'kubarium/stand-in': description } : {};
  const containers = [{ name, image: 'tomcat:11', ...limit('50m'), ...container }];
  const object = { apiVersion: 'v1', kind: 'Pod', metadata: { name, annotations } };
  return { name, text: JSON.stringify({ ...object, spec: { containers } }) };
}

const check = (...files: ReturnType<typeof pod>[]) =>
  checkManifests(openCluster({ controlPlanes: 1 }), files, {
    ms: 120_000,
    namespace: 'default',
    strict: true,
  });

describe('[US10] an estimated start', () => {
  it('is noted only where it outlasts a probe that kills, and passes a strict run', async () => {
    const report = await check(
      pod('liveness', { livenessProbe: PROBE }),
      pod('startup', { startupProbe: { ...PROBE, initialDelaySeconds: 39 } }),
      pod('patient', { livenessProbe: PROBE, startupProbe: { ...PROBE, failureThreshold: 7 } }),
      pod('readiness', { readinessProbe: PROBE }),
      pod('fast', { livenessProbe: PROBE, ...limit('150m') }),
      pod('local', { livenessProbe: { exec: { command: ['true'] } } }),
      pod('described', { livenessProbe: PROBE }, 'start=0s'),
    );
    expect(report).toMatchObject({ ok: true, problems: [] });
    expect(reportText(report).match(/\w+ probe may kill .* after \d+s/g)).toEqual([
      'liveness probe may kill container liveness after 20s',
      'startup probe may kill container startup after 59s',
    ]);
  });

  it('is noted by kubectl, with a command that makes it happen', async () => {
    const shell = createShell(bootDriver({ controlPlanes: 1 }));
    const type = async (line: string): Promise<string> => {
      let output = '';
      const out = (text: string) => void (output += text);
      const io = { out, err: out, clear: () => undefined, ask: () => Promise.resolve(undefined) };
      await shell.run(line, io, new AbortController().signal);
      return output;
    };
    const apply = (name: string) =>
      type(`kubectl apply -f - <<< '${pod(name, { livenessProbe: PROBE }).text}'`);
    const note = await apply('a');
    expect(withImageFlag(note)).toContain("run with --image 'tomcat:11 start=3s'");
    const [, command] = /estimated at 60s.* run: (.*)/.exec(note) ?? [];
    expect(command).toBe('image set tomcat:11 start=3s');
    expect(await type('kubectl label pod a tier=web')).not.toContain('start time');
    await type(command!);
    expect(await apply('b')).not.toContain('start time');
    expect(await type('sleep 60; kubectl events --for pod/b')).toContain('failed liveness probe');
  });
});

describe('[US8] the diagnosis', () => {
  it('names the start or the limit that fails a probe, and waits for a start', async () => {
    const report = await check(
      pod('killed', { livenessProbe: PROBE }, 'start=3s'),
      pod('throttled', { readinessProbe: { httpGet: { port: 8080 } } }, 'cpu=100ms'),
      pod('starting', { readinessProbe: PROBE }, 'start=7s'),
    );
    expect(report.problems).toHaveLength(2);
    expect(reportText(report)).toContain('the program needs 60 s to start at a CPU limit of 50m');
    expect(reportText(report).match(/Add a `?startupProbe/g)).toHaveLength(1);
    expect(reportText(report)).toContain('times out at a CPU limit of 50m');
  });
});
