apiVersion: v2
name: evidenced
description: The command service behind collaborative systematic reviews
type: application
version: 1.0.0
appVersion: 1.0.0
kubeVersion: ">=1.25.0-0"
