declare module 'virtual:kubernetes-reference' {
  import type { Reference } from './Reference.ts';
  const reference: Reference;
  export default reference;
}
