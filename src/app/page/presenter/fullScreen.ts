/** Enters or leaves full screen, where the browser allows it. */
export function setFullScreen(isOn: boolean): void {
  if (isOn) void document.documentElement.requestFullscreen?.().catch(() => undefined);
  else if (document.fullscreenElement) void document.exitFullscreen();
}
