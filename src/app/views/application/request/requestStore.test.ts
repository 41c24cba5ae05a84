import { expect, it } from 'vitest';
import { addressIn, showRepeated, typeAddress, useRequest } from './requestStore.ts';

const address = (): string => addressIn(useRequest.getState());

it('keeps the address of a load that ends after the bar was reset', () => {
  showRepeated('shop.example.com', false);
  typeAddress(undefined);
  showRepeated('shop.example.com', true);
  showRepeated(undefined, true);
  expect(address()).toBe('shop.example.com');
});

it('drops the address of a load whose cluster was replaced', () => {
  showRepeated('shop.example.com', false);
  typeAddress(undefined);
  showRepeated(undefined, true);
  expect(address()).toBe('');
});

it('keeps what was typed when a load ends', () => {
  typeAddress('blog.example.com');
  showRepeated('shop.example.com', true);
  expect(address()).toBe('blog.example.com');
});
