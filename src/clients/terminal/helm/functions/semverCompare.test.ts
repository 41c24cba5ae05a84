import { expect, it } from 'vitest';
import answers from './semverAnswers.txt?raw';
import { semverCompare } from './semverCompare.ts';

it('matches versions with ranges as Helm does', () => {
  const versions = /^versions: (.*)/m.exec(answers)![1]!.split(' ');
  const rows = answers.match(/^[#.]+ ".*/gm)!;
  const own = rows.map((row) => {
    const range = row.slice(versions.length + 1);
    const marks = versions.map((v) => (semverCompare(JSON.parse(range) as string, v) ? '#' : '.'));
    return `${marks.join('')} ${range}`;
  });
  expect(own).toEqual(rows);
});

it('refuses ranges and versions with the words of Helm', () => {
  for (const line of answers.match(/(?<=^! ).*/gm)!) {
    const [range, version, message] = JSON.parse(line) as [string, string, string];
    expect.soft(() => semverCompare(range, version), line).toThrow(new Error(message));
  }
});
