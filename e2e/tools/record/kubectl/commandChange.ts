import { difference } from '../../../../src/tooling/testing/golden/kubectl.ts';
import type { Difference } from '../../../../src/tooling/testing/golden/TemplateMatcher.ts';
import type { RecordedCommand, Topic } from '../../../../src/tooling/testing/golden/Topic.ts';
import { ReplayCanon, UID } from '../../../../src/tooling/testing/golden/tracesNames.ts';

/** What differs between two runs of a command on the same objects. */
const VARYING: readonly (readonly [RegExp, string])[] = [
  [UID, '<uid>'],
  [/\d{4}-\d\d-\d\dT[\d:.]+Z|\w{3}, \d\d \w{3} \d{4} [\d:]{8}/g, '<time>'],
  [/\b(?:\d+[smhd]){1,2}\b/g, '<age>'],
  [/(?<=resourceVersion"?: ?")\d+/g, '<version>'],
  [/\b10\.(?:9[6-9]|1[01]\d)\.\d+\.\d+\b/g, '<service-ip>'],
  [/\b3[0-2]\d{3}\b/g, '<node-port>'],
  [/\beyJ[\w.-]+/g, '<token>'],
];

/** A value of another length moves the columns after it. */
function steady(text: string): string {
  const plain = VARYING.reduce((s, [pattern, name]) => s.replace(pattern, name), text);
  return plain === text ? text : plain.replace(/(?<=\S) {2,}/g, '  ').replace(/-{3,}/g, '---');
}

function withoutVarying(t: Topic, c: RecordedCommand): RecordedCommand {
  const canon = new ReplayCanon();
  for (const o of t.state) canon.learn(o);
  // Only a topic with steps has new objects in each recording.
  const plain = (text: string): string => steady('steps' in t ? canon.text(text) : text);
  return { ...c, stdout: plain(c.stdout), stderr: plain(c.stderr) };
}

/** Returns how a topic's command differs from the stored one, apart from what varies between runs. */
export function commandChange(stored: Topic, recorded: Topic, i: number): Difference | undefined {
  const [was, now] = [stored.commands[i]!, recorded.commands[i]!];
  if (!Object.hasOwn(was, 'exitCode')) return { path: 'answer', expected: 'none', got: 'recorded' };
  return difference(withoutVarying(stored, was), withoutVarying(recorded, now));
}
