/**
 * The bare base lacks the JDK's layer. In one command with the image above it, its pull would come close to the time limit,
 * so a setup pulls it first and removes its tag later. Pulls use a tmpfs, or their temporary files would stay in every checkpoint.
 */
export const JDK_IMAGE = "openjdk:21";
