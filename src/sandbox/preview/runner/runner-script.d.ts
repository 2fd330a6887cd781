/** sandboxed/main.ts as one script, built by src/hosting/server/preview-build.ts. */
declare module "virtual:drydock-preview-runner" {
    const script: string;
    export default script;
}
