import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { InsideContainer, PodInside } from '../../../../protocol/podInside.ts';
import { Plugs } from './Plugs.tsx';

function stateWith(container: Pick<InsideContainer, 'sockets' | 'anyPort'>): string | undefined {
  const pod = { containers: [container] as readonly unknown[] } as PodInside;
  const plugs = [{ key: 'Service/default/web', name: 'web', ready: true, ports: [80] }];
  const markup = renderToStaticMarkup(createElement(Plugs, { pod, plugs }));
  return /<li class="(\w+)/.exec(markup)?.[1];
}

it('draws a port as closed unless it is assumed to be open', () => {
  expect(stateWith({ sockets: [] })).toBe('closed');
  expect(stateWith({ sockets: [], anyPort: true })).toBe('in');
});
