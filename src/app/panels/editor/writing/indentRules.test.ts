import { expect, it } from 'vitest';
import { INDENT_RULES } from './indentRules.ts';

it.each([
  ['kind: Pod', 0],
  ['metadata:', 2],
  ['metadata: ', 2],
  ['labels: &labels', 2],
  ['spec: # what you want', 2],
  ['index.html: |', 2],
  ['note: >-', 2],
  ['note: "see:', 0],
  ['run: a |', 0],
  ['# For example:', 0],
  ['replicas: 2 # was:', 0],
  ['args: [', 2],
  ['location / {', 2],
  ['- args: [', 4],
  ['args: [a]', 0],
  ['tty: true # {', 0],
  ['---', 0],
  ['- name: web', 2],
  ['- image: nginx:1.27', 2],
  ['- "a b": c', 2],
  ['- 이름: 웹', 2],
  ['-   name: web', 4],
  ['- - name: web', 4],
  ['- configMapRef:', 4],
  ['- script: |', 4],
  ['- |', 2],
  ['- ReadWriteOnce', 0],
  ['- --port=80', 0],
  ['- http://web:80', 0],
  ['- "echo a: b"', 0],
  ['- sh # shell: any', 0],
  ['- { name: web }', 0],
])('indents the line after %j by %i more', (line, spaces) => {
  for (const text of [line, `    ${line}`])
    expect(INDENT_RULES.find(({ beforeText }) => beforeText.test(text))?.spaces ?? 0).toBe(spaces);
});
