import * as monaco from 'monaco-editor/editor';
import type { JSONSchema } from 'monaco-yaml';
import builtIn from 'virtual:kubernetes-schema';
import type { JsonSchema } from '../../../../engine/api/fields/jsonSchema.ts';
import { GATEWAY_GROUP } from '../../../../engine/api/gateway/fields.ts';
import { GATEWAY_KINDS } from '../../../../engine/api/gateway/unmodelled.ts';
import { fetchLate } from '../../../base/kit/fetchLate.ts';

/** Offers values as completions only. As an enum, the hover would list them all and refuse custom kinds. */
function withValues(name: string, more: readonly string[]): JSONSchema {
  const field = (builtIn as JsonSchema).properties![name]!;
  const defaultSnippets = [...field.enum!, ...more].map((label) => ({ label, bodyText: label }));
  return { type: 'string', defaultSnippets };
}

/** The built-in kinds, and only the names of those of Gateway API. */
export const FIRST_SCHEMA = {
  ...builtIn,
  properties: {
    apiVersion: withValues('apiVersion', [`${GATEWAY_GROUP}/v1`, `${GATEWAY_GROUP}/v1beta1`]),
    kind: withValues('kind', GATEWAY_KINDS),
  },
} as JSONSchema;

/** Calls `update` with the fields of Gateway API once a text names its group. */
export function followSchema(update: (schema: JSONSchema) => unknown): void {
  let isAsked = false;
  const look = (model: monaco.editor.ITextModel): void => {
    if (
      isAsked ||
      !model.findNextMatch(GATEWAY_GROUP, { lineNumber: 1, column: 1 }, false, true, null, false)
    )
      return;
    isAsked = true;
    fetchLate(() => import('./gatewaySchema.ts')).then(
      (code) => update(code.withGatewayFields(FIRST_SCHEMA as JsonSchema) as JSONSchema),
      // The next change tries again.
      () => (isAsked = false),
    );
  };
  monaco.editor.onDidCreateModel((model) => {
    look(model);
    model.onDidChangeContent(() => look(model));
  });
}
