# Needs the image of the Containerfile and the Secret muster-schedule: see docs/routine.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - cronjob.yaml
  - impact-cronjob.yaml
