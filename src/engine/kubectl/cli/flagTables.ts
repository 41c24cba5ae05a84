import type { FlagTable } from './flags.ts';

/** Flags by which most verbs choose objects. */
export const SELECT_FLAGS: FlagTable = {
  selector: { type: 'string', short: 'l' },
  'field-selector': { type: 'string' },
  'all-namespaces': { type: 'bool', short: 'A' },
  all: { type: 'bool' },
};

/** Flags that name manifests. */
export const FILE_FLAGS: FlagTable = {
  filename: { type: 'list', short: 'f' },
  kustomize: { type: 'string', short: 'k' },
  recursive: { type: 'bool', short: 'R' },
};

/** Flags of verbs that print the object they made or changed. */
export const PRINT_FLAGS: FlagTable = {
  output: { type: 'string', short: 'o' },
  template: { type: 'string' },
  'allow-missing-template-keys': { type: 'bool', initial: 'true' },
  'show-managed-fields': { type: 'bool' },
};

/** Flags of verbs that write. */
export const WRITE_FLAGS: FlagTable = {
  'dry-run': { type: 'string', bare: 'unchanged', initial: 'none' },
  'field-manager': { type: 'string' },
  validate: { type: 'string', bare: 'strict', initial: 'strict' },
  'save-config': { type: 'bool' },
};

/** Flags of the verbs that write and can note their command line as the cause of the change. */
export const RECORDING_FLAGS: FlagTable = { ...WRITE_FLAGS, record: { type: 'bool' } };

/** The flag of verbs that can change the objects of a manifest without the API server. */
export const LOCAL_FLAG: FlagTable = { local: { type: 'bool' } };
