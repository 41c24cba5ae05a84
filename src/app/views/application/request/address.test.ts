import { expect, it } from 'vitest';
import { addressText, parseAddress, resolved } from './address.ts';

it.each([
  [' Shop.Example.com ', 'shop.example.com/'],
  ['http://10.0.0.21:30080/a b?q=1#top', '10.0.0.21:30080/a%20b?q=1'],
  ['shop.example.com:80/api/', 'shop.example.com/api/'],
  ['', 'empty'],
  ['https://shop.example.com:443', 'https://shop.example.com/'],
  ['https://shop.example.com:80', 'https://shop.example.com:80/'],
  ['ftp://shop.example.com', 'scheme'],
  ['localhost:8080', 'localhost:8080/'],
  ['service/web:80', 'service/web:80/'],
  ['/cart', 'invalid'],
  ['two words', 'invalid'],
  ['-v', 'invalid'],
  ['shop:99999', 'invalid'],
])('reads the address "%s"', (typed, expected) => {
  const address = parseAddress(typed);
  expect(typeof address === 'string' ? address : addressText(address)).toBe(expected);
});

it.each([
  ['a.example:8080/old/page?x', '/new', 'a.example:8080/new'],
  ['a.example:8080/old/page?x', 'next.html#top', 'a.example:8080/old/next.html'],
  ['a.example/old/page?x', '', 'a.example/old/page?x'],
  ['a.example:8080/old', 'http://b.example/', 'b.example/'],
  ['https://a.example/', '//b.example/c', 'https://b.example/c'],
  ['service/web:80/a/b', '../c?d', 'service/web:80/c?d'],
  ['a.example/', 'service/web:80', 'a.example/service/web:80'],
  ['a.example/', ' JavaScript:alert(1)', 'scheme'],
  ['a.example/', 'data:text/html,<h1>', 'scheme'],
  ['a.example/', 'http://', 'invalid'],
])('on the page %s, "%s" leads to %s', (page, reference, expected) => {
  const from = parseAddress(page);
  const address = typeof from === 'string' ? from : resolved(from, reference);
  expect(typeof address === 'string' ? address : addressText(address)).toBe(expected);
});
