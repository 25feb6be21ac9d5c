package muster.etcd;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a test that builds a state with these findings, follows the advice, and sees them go. {@link AdviceCases} holds it to that. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface FollowsAdvice {
    EtcdFinding.Kind[] value();
}
