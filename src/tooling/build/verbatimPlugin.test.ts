import { expect, it } from 'vitest';
import { markVerbatim } from './verbatimPlugin.ts';

it.each([
  '<p>한글 <code translate="no">a</code> <kbd translate="no" key="b" /></p>',
  '<pre translate="no" {...props}><samp translate="no" /></pre>',
  '<td translate="no" className={`mono ${size}`} />',
  '<div translate="no" className="code-block grow" />',
  '<option translate="no">get</option>',
])('marks %s', (marked) => {
  expect(markVerbatim(marked.replaceAll(' translate="no"', ''))).toBe(marked);
});

it.each([
  '<p className="draw-mono" title="mono">{"<code>"}</p>',
  '<Line className="mono" />',
  '<pre translate="yes" />',
  '<option value="all">All</option>',
])('leaves %s', (source) => {
  expect(markVerbatim(source)).toBe(source);
});
