import { create } from 'zustand';

/** An action that RBAC may allow. */
export type AccessForm = Readonly<Record<'verb' | 'resource' | 'namespace' | 'name', string>>;

/** The action that the Access tab asks about. */
export const useAccessForm = create<AccessForm>(() => ({
  verb: 'list',
  resource: 'pods',
  namespace: 'default',
  name: '',
}));

/** Asks about another action. */
export function setAccessForm(form: AccessForm): void {
  useAccessForm.setState(form);
}
