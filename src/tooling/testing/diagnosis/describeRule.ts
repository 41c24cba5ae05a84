import { describe, expect, it } from 'vitest';
import { parseMarkup, plainText } from '../../../protocol/markup.ts';
import type { FieldPath, Finding, ProblemId } from '../../../protocol/problems.ts';
import type { Candidate } from '../../../worker/answers/diagnosis/examine.ts';
import type { World } from './findProblems.ts';
import { findProblems } from './findProblems.ts';
import { namespace } from './objects.ts';

/**
 * A finding as the tables write it. Keys leave out the Namespace `default`, and a property is
 * absent when it has its default value.
 */
interface Expected {
  readonly object?: string;
  /** `spec.ports[0].targetPort` */
  readonly field?: string;
  /** The English sentence without markup. */
  readonly says?: string;
  /** A part of the Korean sentence, for wording that is chosen apart from the English one. */
  readonly korean?: string;
  /** The button and its remedy. An edit names its path and object only if they are not the finding's. */
  readonly fix?: string;
  /** What the remedy creates. */
  readonly manifest?: object;
  readonly at?: string;
  readonly other?: string;
  /** Their names, separated by spaces. */
  readonly pods?: string;
  readonly failedProbes?: number;
  readonly tone?: 'amber';
  readonly identity?: string;
  readonly dependsOn?: readonly string[];
  readonly breaks?: readonly string[];
}

interface Table {
  /** The finding of the main case. */
  readonly usual: Expected;
  /** Each case has a world, and for each of its findings the differences from the usual one. */
  readonly reports: Readonly<Record<string, readonly [World, ...Expected[]]>>;
  readonly ignores: Readonly<Record<string, World>>;
}

const pathText = (path: FieldPath): string =>
  path
    .map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`))
    .join('')
    .slice(1);

function remedyText({ remedy, object, field }: Finding): string {
  if (remedy.do === 'create' || remedy.do === 'line') return remedy.do;
  if (remedy.do !== 'edit') return Object.values(remedy).join(' ');
  const edits = remedy.edits.map((edit) => {
    const path = pathText(edit.path) === pathText(field) ? [] : [pathText(edit.path)];
    return [edit.op, ...path, ...('value' in edit ? [JSON.stringify(edit.value)] : [])].join(' ');
  });
  return [
    edits.join(', ') + (remedy.object === object ? '' : ` in ${remedy.object}`),
    ...(remedy.recreate ? ['recreate'] : []),
    ...(remedy.restart ? [`restart ${remedy.restart}`] : []),
  ].join(', ');
}

function summarize({ finding, identity, dependsOn, breaks }: Candidate): Expected {
  const { id, object, field, at, button, remedy } = finding;
  const ownIdentity = identity.slice(id.length + 1);
  const fix = `${plainText(button.en)}: ${remedyText(finding)}`;
  const summary = {
    object,
    field: pathText(field),
    says: plainText(finding.says.en),
    fix: fix === 'Go to the line: line' ? undefined : fix,
    manifest: remedy.do === 'create' ? remedy.manifest : undefined,
    at: at === object ? undefined : at,
    other: finding.other || undefined,
    pods: finding.pods.map((key) => key.split('/').at(-1)).join(' ') || undefined,
    failedProbes: finding.failedProbes,
    tone: finding.tone === 'red' ? undefined : finding.tone,
    identity: ownIdentity === `${object} ${field.join('.')}` ? undefined : ownIdentity,
    dependsOn: dependsOn.length === 0 ? undefined : dependsOn,
    breaks: breaks.length === 1 && breaks[0] === at ? undefined : breaks,
  };
  return JSON.parse(JSON.stringify(summary).replaceAll('/default/', '/')) as Expected;
}

/** Returns the code and the numbers of a text, which a translation has to keep. Zero may become a word. */
function factsIn(text: string): ReadonlySet<string> {
  const spans = parseMarkup(text).flatMap((phrase) => phrase.spans);
  return new Set(
    spans.flatMap((span) => (span.isCode ? span.text : (span.text.match(/[1-9]\d*/g) ?? []))),
  );
}

function expectTranslated({ says, button }: Finding, korean = ''): void {
  for (const { en, ko } of [says, button]) {
    expect(factsIn(ko), ko).toEqual(factsIn(en));
    expect(plainText(ko)).toMatch(/[가-힣]/);
    expect(plainText(ko)).not.toMatch(/undefined|\*\*|\[[가-힣]/);
  }
  expect(plainText(says.ko)).toContain(korean);
}

/** Tests one diagnosis rule with a table. The Namespaces `default` and `other` always exist. */
export function describeRule(id: ProblemId, { usual, reports, ignores }: Table): void {
  const find = (world: World): readonly Candidate[] =>
    findProblems([namespace('default'), namespace('other'), world]).filter(
      ({ finding }) => finding.id === id,
    );
  describe(id, () => {
    for (const [title, [world, ...differences]] of Object.entries(reports)) {
      it(`reports ${title}`, () => {
        const found = find(world);
        const expected = differences.length === 0 ? [{}] : differences;
        expect(found.map(summarize)).toEqual(
          expected.map((difference) => ({ ...usual, ...difference, korean: undefined })),
        );
        found.forEach(({ finding }, i) => expectTranslated(finding, differences[i]?.korean));
      });
    }
    for (const [title, world] of Object.entries(ignores))
      it(`ignores ${title}`, () => expect(find(world).map(summarize)).toEqual([]));
  });
}
