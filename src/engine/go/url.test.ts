import { expect, it } from 'vitest';
import { splitUrl, urlMistake } from './url.ts';

// The errors are those of Go 1.26.
it.each([
  ['tcp://:비밀번호@cart:6379', 'net/url: invalid userinfo'],
  ['tcp://:pass^word@cart:6379', 'net/url: invalid userinfo'],
  ['tcp://:100%safe@cart:6379', 'invalid URL escape "%sa"'],
  ['tcp://:a/b@cart:6379', 'invalid port ":a" after host'],
  ['tcp://:a\n@cart:6379', 'net/url: invalid control character in URL'],
  ['tcp://c art:6379', 'invalid character " " in host name'],
  ['tcp://c%61rt:6379', 'invalid URL escape "%61"'],
  ['tcp://[::1:6379', "missing ']' in host"],
  ['http://a:1:2', 'invalid port ":1:2" after host'],
  ['10.0.0.1:6379', 'first path segment in URL cannot contain colon'],
])('rejects %j', (text, why) => {
  expect(urlMistake(text)).toBe(`parse ${JSON.stringify(text)}: ${why}`);
});

it.each([
  ["tcp://:p@ss:!$&'()*+,;=~%41@cart:6379", 'cart:6379'],
  ['tcp://:12#34@cart:6379', ':12'],
  ['tcp://[::1]:6379/0', '[::1]:6379'],
  ['tcp://a:1,b:2', 'a:1,b:2'],
  ['cart:6379', ''],
])('reads %j with the host %j', (text, host) => {
  expect([urlMistake(text), splitUrl(text).host]).toEqual([undefined, host]);
});
