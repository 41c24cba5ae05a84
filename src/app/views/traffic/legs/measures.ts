/** The size of a leg's wide drawing, and the width of its upright one. */
export const WIDE = { width: 1042, height: 528 };
export const UPRIGHT_WIDTH = 334;

/** A picture in a narrower room is upright, px. With the view's padding, that is 560. */
export const UPRIGHT_BELOW = 536;
