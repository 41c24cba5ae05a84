import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { toBytes } from '../../../engine/go/bytes.ts';
import { bootDriver } from '../../library/bootDriver.ts';
import { createShell, withTimeout } from '../../library/createShell.ts';
import { Flags } from '../../../engine/kubectl/cli/flags.ts';
import { chartOf } from './chart/Chart.ts';
import { computedValues } from './chart/coalesce.ts';
import { assumedCapabilities } from './render/capabilities.ts';
import { render } from './render/render.ts';
import { setValues, typedWord } from './setValues.ts';

interface Step {
  readonly command: string;
  readonly out: string;
  readonly err: string;
  readonly code: number;
}

/** What `e2e/recordings/helm/record.mjs` stores. */
interface Answers {
  readonly base: Readonly<Record<string, string>>;
  readonly set: string;
  readonly expressions: readonly { source: string; text?: string; error?: string }[];
  readonly charts: readonly { name: string; files: Record<string, string>; steps: Step[] }[];
}

const FILE =
  process.env['KUBARIUM_HELM_ANSWERS'] ??
  new URL('../../../../e2e/recordings/helm/answers.json.gz', import.meta.url);
const answers = JSON.parse(gunzipSync(readFileSync(FILE)).toString()) as Answers;
const ignore = (): void => {};
/** The recording is UTF-8, in which a cut character is a replacement mark. */
const asRecorded = (text: string): string => Buffer.from(toBytes(text)).toString();

it('[KC24] gives each expression the text or the error that Helm gives it, or refuses it by name', () => {
  const base = chartOf(new Map(Object.entries(answers.base)));
  const given = {};
  setValues(given, answers.set, typedWord);
  const target = {
    name: 'test-release',
    namespace: 'default',
    version: 0,
    action: 'lint',
    capabilities: assumedCapabilities(new Flags({})),
    log: ignore,
    warn: ignore,
    now: 0,
    random: () => 0.5,
  } as const;
  const answer = (source: string): { text?: string; error?: string } => {
    const chart = { ...base, files: new Map([['templates/NOTES.txt', source]]) };
    try {
      const [text = ''] = render(chart, computedValues(chart, given, target), target).values();
      return { text: asRecorded(text) };
    } catch (error) {
      return { error: asRecorded((error as Error).message) };
    }
  };
  const different = answers.expressions
    .map(({ source, ...helm }) => ({ source, helm, own: answer(source) }))
    .filter(({ helm, own }) => helm.text !== own.text || helm.error !== own.error);
  const refused = different.filter(({ own }) => own.error?.startsWith('not modelled: '));
  expect(different.filter((d) => !refused.includes(d))).toEqual([]);
  expect(refused.length).toBeLessThan(answers.expressions.length / 100);
});

/** Helm's log and times are left out. It names the errors of a schema in a random order. */
function comparable({ command, out, err, code }: Step): Step {
  const ordered = (text: string): string =>
    text.includes("- at '")
      ? text
          .replace(/(?<=additional properties ).*(?= not allowed)/g, (names) =>
            names.split(', ').sort().join(', '),
          )
          .replace(/(?<=\[ERROR\] values\.yaml: )/g, '\n')
          .split('\n')
          .sort()
          .join('\n')
      : text;
  const timeless = out.replace(/^(Last \w+: +).*/gim, '$1');
  // `helm test --logs` follows 4.2.4, which also names the container.
  const unnamed = timeless.replace(/^(POD LOGS: \S+) \(.*\)$/gm, '$1');
  return {
    command,
    out: ordered(unnamed),
    err: ordered(/^Error: .*/ms.exec(err)?.[0] ?? ''),
    code,
  };
}

describe('[KC24] prints what Helm prints', () => {
  const driver = bootDriver({ controlPlanes: 1, nodes: 1 });
  it.each(answers.charts)('$name', async ({ files: given, steps }) => {
    const files = new Map(Object.entries(given));
    const write = (name: string, text: string): void => void files.set(name, text);
    const shell = createShell(driver, {
      names: () => [...files.keys()],
      read: (name) => files.get(name),
      write,
    });
    for (const step of steps) {
      let [out, err] = ['', ''];
      const io = {
        out: (text: string) => void (out += text),
        err: (text: string) => void (err += text),
        clear: ignore,
      };
      const code = await withTimeout(driver, 60e6, io, (signal) =>
        shell.run(step.command, io, signal),
      );
      expect.soft(comparable({ ...step, out, err, code }), step.command).toEqual(comparable(step));
    }
  });
});
