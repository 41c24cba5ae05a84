import { describe, expect, it } from 'vitest';
import { Flags } from './Flags.ts';
import type { SettingTable } from './SettingTable.ts';

const TABLE: SettingTable = {
  modelled: 'port:i=443 elect:b=true grace:d=50s servers:l',
  others: 'v:i profiling:b=true name=*',
  shorthands: { v: 'v' },
};

const read = (line: string, table = TABLE) => new Flags(table, line.split(' '));

describe('Flags', () => {
  it('[SU1] reads values, repeated lists and defaults', () => {
    const flags = read('--port 80 --elect=false --servers=a,b --servers=c');
    expect([flags.number('port'), flags.isOn('elect'), flags.us('grace')]).toEqual([
      80,
      false,
      50e6,
    ]);
    expect(flags.list('servers')).toEqual(['a', 'b', 'c']);
  });

  it.each([
    ['--prot=1', 'Error: unknown flag: --prot'],
    ['-port=1', "Error: unknown shorthand flag: 'p' in -port=1"],
    ['---port', 'Error: bad flag syntax: ---port'],
    ['--port', 'Error: flag needs an argument: --port'],
    ['--grace=40', 'flag: time: missing unit in duration "40"'],
    ['--grace=1m4sec', 'flag: time: unknown unit "sec" in duration "1m4sec"'],
    ['-v=x', 'Error: invalid argument "x" for "-v, --v" flag: strconv.ParseInt: parsing "x"'],
  ])('[SU1] ends at %s', (line, error) => expect(() => read(line)).toThrow(error));

  it("[SU1] has the messages of Go's own parser", () => {
    const table = { ...TABLE, isStandard: true };
    expect(read('-port=1 x --y', table).operands).toEqual(['x', '--y']);
    expect(() => read('--prot=1', table)).toThrow('flag provided but not defined: -prot');
    expect(() => read('--port=x', table)).toThrow('invalid value "x" for flag -port: parse error');
  });

  it('[SU2] names the flags without effect', () => {
    expect(read('--profiling --name=x --port=1').unmodelled()).toEqual([]);
    expect(read('--profiling=false -v 4').unmodelled()).toEqual(['--profiling=false', '--v=4']);
  });
});
