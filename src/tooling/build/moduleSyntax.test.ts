import { expect, it } from 'vitest';
import { importStatement, replaceImports, syntaxOf } from './moduleSyntax.ts';

const UNFORMATTED = `/* 한글 😀 */ import{a as b,type T,/* c, */d}from"./named.ts"
  import whole,{e}from'./mixed.ts';import type{U}from'./types.ts';import{parse}from"yaml"
export*from"./all.ts";export type{V}from'./types.ts'
const text = \`
import { f } from './text.ts';
export function inText() {}
export class InText {}\`
let late: typeof import('./types.ts') = import ( /* late */ "./late.tsx" )
  export function
g(){}`;

it('reads imports and exports in any layout, but not in comments, strings or types', () => {
  expect(syntaxOf(UNFORMATTED, '/src/file.ts')).toMatchObject({
    imports: [{ file: '/src/named.ts', names: ['a', 'd'], localNames: ['b', 'd'] }],
    packageImports: [{ file: 'yaml', names: ['parse'] }],
    staticSources: ['/src/named.ts', '/src/mixed.ts', '/src/all.ts'],
    dynamicSources: ['/src/late.tsx'],
    functions: ['g'],
    exportsClass: false,
  });
});

it('replaces only the statements, also after characters of several bytes', () => {
  const from = [{ file: '/src/named.ts' }, { file: 'yaml' }];
  expect(replaceImports(UNFORMATTED, '/src/file.ts', from, importStatement)).toBe(
    UNFORMATTED.replace(/import\{a.*/, 'import { a as b, d as d } from "/src/named.ts";').replace(
      'import{parse}from"yaml"',
      'import { parse as parse } from "yaml";',
    ),
  );
});
