import { expect, it } from 'vitest';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { Run } from '../run/Run.ts';
import { decodeSnapshot, encodeSnapshot } from '../run/snapshot.ts';
import { packBoots, unpackBoots } from './packedBoot.ts';

const textOf = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);

it('keeps shared rows shared, and numbers the rows depth first', () => {
  const rows = ['{"a":1,"b":2,"c":1}', '[3,-1,"2",null,true,0]', '{}', '"x"'];
  const sorted = ['{"a":1,"b":3,"c":1}', '[2,-1,"2",null,true,0]', '"x"', '{}'];
  const [given, wanted] = [rows, sorted].map((lines) => `format\n${lines.join('\n')}\nend 4`);
  expect(unpackBoots(packBoots([given!]))).toEqual([wanted]);
});

it.each(['', '=1', '[1,2]', '{0', '":1', 'two\nlines', '__proto__'])(
  'keeps the string %j',
  (text) => {
    const snapshot = `format\n{${JSON.stringify(text)}:1}\n${JSON.stringify(text)}\nend 2`;
    expect(unpackBoots(packBoots([snapshot]))).toEqual([snapshot]);
  },
);

it('restores the snapshots of booted clusters exactly', () => {
  const texts = ['lesson', 'default'].map((scenario) => {
    const config = scenarioConfig(scenario, 1);
    return textOf(
      encodeSnapshot({ config, commands: [], cluster: new Run(config).cluster.save() }),
    );
  });
  const unpacked = unpackBoots(packBoots(texts)).map((text) => new TextEncoder().encode(text));
  expect(unpacked.map((bytes) => textOf(encodeSnapshot(decodeSnapshot(bytes))))).toEqual(texts);
});
