/** Screens that are used with a finger, and probably have no keyboard. */
export const TOUCH = '(hover: none) and (pointer: coarse)';

/** Screens on which the presenter's bar has large arrows, and a menu for most other buttons. */
export const COMPACT = `${TOUCH}, (max-width: 700px)`;
