import { describe, expect, it } from 'vitest';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { oddText } from './oddText.ts';

const GOOD = `apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
spec:
  # don’t – “touch”
  containers:
    - name: c
      image: "nginx:1.27"
      env:
        - name: A
          value: "yes"
`;

/** Applies the offered fixes one after the other. */
function mend(text: string): { readonly codes: readonly string[]; readonly text: string } {
  const codes: string[] = [];
  let now = text;
  for (let [a] = oddText(now.split('\n')); a; [a] = oddText(now.split('\n'))) {
    codes.push(`${a.code} ${a.line}`);
    now = a.fixed!;
  }
  return { codes, text: now };
}

describe('characters that come with copying', () => {
  it('a clean manifest has none, nor has typography inside a text', () => {
    expect(mend(GOOD).codes).toEqual([]);
    const prose = 'metadata:\n  annotations:\n    note: it’s “fine” – 10\u00a0kg\n';
    expect(mend(prose).codes).toEqual([]);
  });

  it('the content of a block scalar is text and stays', () => {
    const text = `data:
  make: |
    all:
    \tgo build
    – “quoted”
  conf.yaml: |-
    labels:
      debug: yes
kind: ConfigMap
`;
    expect(mend(text).codes).toEqual([]);
  });

  it.each([
    ['fence', 1, `\`\`\`yaml\n${GOOD}\`\`\`\n`],
    ['tabs', 4, GOOD.replace('  name: web', '\tname: web')],
    ['blanks', 4, GOOD.replaceAll(/^ {2}/gm, '\u00a0\u00a0')],
    ['blanks', 1, `\u200b${GOOD}`],
    ['dashes', 10, GOOD.replace('- name: c', '– name: c')],
    ['quotes', 11, GOOD.replaceAll('"', '”')],
    ['notText', 14, GOOD.replace('"yes"', 'yes')],
  ])(
    '%s at line %i are found, and the fix gives the manifest as it was meant',
    (code, line, text) => {
      const { codes, text: fixed } = mend(text);
      expect(codes).toEqual([`${code} ${line}`]);
      expect(readManifest(fixed)[0]!.value).toEqual(readManifest(GOOD)[0]!.value);
    },
  );

  it('values that are not text are found only where text is required', () => {
    const text = `metadata:
  labels:
    ssd: yes
    version: 1.10
    app: web
spec:
  replicas: 3
  hostNetwork: on
`;
    const { codes, text: fixed } = mend(text);
    expect(codes).toEqual(['notText 3']);
    expect(fixed).toContain('ssd: "yes"\n    version: "1.10"\n    app: web');
    expect(fixed).toContain('hostNetwork: on');
  });
});
