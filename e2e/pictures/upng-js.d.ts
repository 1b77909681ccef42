declare module 'upng-js' {
  type Image = { readonly width: number; readonly height: number };
  const UPNG: {
    decode(png: ArrayBufferLike): Image;
    /** Returns the RGBA data of each frame. */
    toRGBA8(image: Image): ArrayBuffer[];
    /**
     * Encodes frames as a PNG. `colours` is the palette size, or 0 for lossless. `delays` is each frame's
     * duration in milliseconds.
     */
    encode(
      frames: readonly ArrayBuffer[],
      width: number,
      height: number,
      colours: number,
      delays?: readonly number[],
    ): ArrayBuffer;
  };
  export default UPNG;
}
