<script lang="ts">
    import { t } from "../../../shared/i18n/translate";
    import Modal from "../forms/Modal.svelte";
    import { getClassView } from "./class-view.svelte";
    import ExamWatch from "./exams/ExamWatch.svelte";
    import HandForm from "./HandForm.svelte";
    import MemberPanel from "./MemberPanel.svelte";
    import InboxPanel from "./messages/InboxPanel.svelte";
    import PersonalCode from "./PersonalCode.svelte";
    import ReportForm from "./ReportForm.svelte";
    import SignInPanel from "./SignInPanel.svelte";

    const view = getClassView();
    const { dialog, member, about } = $derived(view);
    const onclose = () => view.close();

    $effect(() => view.desk && view.classroom.showStep(view.desk.lesson, view.desk.step));
</script>

<ExamWatch />
{#if dialog && !member}
    <Modal title={about ? t("Join {title}", { title: about.title }) : t("Join the class")} {onclose}
        ><SignInPanel /></Modal
    >
{:else if dialog?.kind === "hand"}
    <Modal title={t("Ask your instructor for help")} {onclose}><HandForm /></Modal>
{:else if dialog?.kind === "messages" && member}
    <Modal title={t("Messages")} {onclose}><InboxPanel {member} /></Modal>
{:else if dialog?.kind === "report"}
    <Modal title={t("Tell your instructor about this check")} {onclose}><ReportForm check={dialog.check} /></Modal>
{:else if dialog && member && !member.codeSaved && member.status.kind !== "ended"}
    <Modal title={t("Write down your personal code")} {onclose}><PersonalCode {member} /></Modal>
{:else if dialog && member}
    <Modal title={about?.title ?? t("Your class")} {onclose}><MemberPanel {member} /></Modal>
{/if}
