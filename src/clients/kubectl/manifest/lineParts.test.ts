import { expect, it } from 'vitest';
import { lineParts } from './lineParts.ts';

it.each([
  ['  - image: nginx:1.27', '  - ', 'image', ': nginx:1.27', ''],
  ['spec:', '', 'spec', ':', ''],
  ['  name: ubuntu # 이름: 우분투', '  ', 'name', ': ubuntu ', '# 이름: 우분투'],
  ['# kind: Pod', '', '', '', '# kind: Pod'],
  ['  "a": "b # c"', '  ', '"a"', ': "b # c"', ''],
  ['- http://web/#top', '- ', '', 'http://web/#top', ''],
  ['', '', '', '', ''],
])('splits %j', (line, lead, key, rest, comment) => {
  expect(lineParts(line)).toEqual({ lead, key, rest, comment });
});
