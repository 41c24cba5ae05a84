import { type FunctionComponent, memo } from 'react';
import { equalJson } from '../../../../go/json/jsonValue.ts';

/** Renders a component again only when the plain data that `read` takes from its props differs. */
export function memoByValue<P extends object>(
  component: FunctionComponent<P>,
  read: (props: P) => unknown = (props) => props,
) {
  return memo(component, (a, b) => equalJson(read(a), read(b)));
}
