import { describe, expect, it } from 'vitest';
import { imageFields } from './imageFields.ts';
import { readStandIn, writeStandIn } from './standInEdit.ts';

const SPEC = 'spec:\n  containers:\n  - name: app # ours\n    image: acme/shop:1\n';
const offset = (text: string): number => imageFields(text)[0]!.at;
const write = (text: string, value: string) => writeStandIn(text, offset(text), value);

describe('the stand-in annotation in a manifest', () => {
  it('is inserted without changing other lines', () => {
    expect(write(`# image: old\nmetadata:\n  name: a\n${SPEC}`, 'exit=3')).toBe(
      `# image: old\nmetadata:\n  annotations:\n    kubarium/stand-in.app: "exit=3"\n  name: a\n${SPEC}`,
    );
  });

  it.each([
    SPEC,
    `kind: Service\n---\nmetadata: {name: a}\n${SPEC}`,
    `metadata:\n  annotations:\n${SPEC}`,
    `metadata:\n  annotations: {}\n${SPEC}`,
    `spec:\n  template:\n${SPEC.replace(/^(?=.)/gm, '    ')}`,
    '{"spec": {"containers": [{"name": "app", "image": "acme/shop:1"}]}}',
  ])('is written and replaced in %j', (text) => {
    const twice = write(write(text, 'exit=3')!, 'listen=80')!;
    expect(readStandIn(twice, offset(twice))).toBe('listen=80');
    expect(twice).not.toContain('exit=3');
  });

  it('is not written into broken YAML or outside of a container', () => {
    expect(write(`${SPEC}  ]: [`, 'exit=3')).toBeUndefined();
    expect(write('spec:\n  image: acme/shop\n', 'exit=3')).toBeUndefined();
  });
});
