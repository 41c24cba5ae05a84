import { expect, it } from 'vitest';
import { addressText, parseAddress, redirected } from './address.ts';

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

it('follows a redirect to a path or to another host', () => {
  const from = { host: 'a.example', port: 8080, path: '/old' };
  expect(redirected(from, '/new')).toEqual({ ...from, path: '/new' });
  expect(redirected(from, 'http://b.example/')).toEqual({ host: 'b.example', port: 80, path: '/' });
});
