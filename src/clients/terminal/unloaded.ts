import { ToolError } from '../../engine/shell/ToolError.ts';

/** Ends a program whose chunk could not be fetched. */
export function unloaded(): never {
  throw new ToolError('its code could not be loaded; check the connection and reload the page');
}
